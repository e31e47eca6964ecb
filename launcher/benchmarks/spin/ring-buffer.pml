/* The sample ring-buffer, state by state. The names are those of its bounds. */
#ifndef NUMBERS
#define WRITERS 2
#define READERS 2
#define SIZE 3
#define NUMBERS 6
#endif

byte places[SIZE];
bool writing[SIZE];
byte claimed;
byte read[READERS];
byte writes[WRITERS];
byte reads[READERS];
#define PLACE(number) (((number) - 1) % SIZE)
#define BEHIND(reader) (read[(reader) % READERS] + SIZE <= claimed) /* for up to four readers */

active [WRITERS] proctype Writer() {
  do
  :: d_step { writes[_pid] == 0 && claimed < NUMBERS && !BEHIND(0) && !BEHIND(1) && !BEHIND(2) && !BEHIND(3) ->
       claimed++; writes[_pid] = claimed; assert(!writing[PLACE(claimed)]); writing[PLACE(claimed)] = 1 }
  :: d_step { writes[_pid] > 0 ->
       places[PLACE(writes[_pid])] = writes[_pid]; writing[PLACE(writes[_pid])] = 0; writes[_pid] = 0 }
  od
}

#define ME (_pid - WRITERS)

active [READERS] proctype Reader() {
  do
  :: d_step { reads[ME] == 0 && places[PLACE(read[ME] + 1)] == read[ME] + 1 ->
       reads[ME] = read[ME] + 1; assert(!writing[PLACE(reads[ME])]) }
  :: d_step { reads[ME] > 0 -> read[ME]++; reads[ME] = 0 }
  od
}
