/* The sample lamport-mutex with three processes, state by state. LAST is its lastTime. */
#ifndef LAST
#define LAST 4
#endif
#define ROOM 4    /* places of a queue */
#define ACK 254   /* all other messages up to 253 are times of requests */
#define RELEASE 255

byte clock[3] = 1;
byte request[9];  /* [who knows of it * 3 + whose] */
byte acknowledged[3];
bool critical[3];
byte queue[36];   /* [(from * 3 + to) * ROOM + place] */
byte length[9];

inline send(from, to, message) {
  assert(length[(from) * 3 + (to)] < ROOM);
  queue[((from) * 3 + (to)) * ROOM + length[(from) * 3 + (to)]] = message;
  length[(from) * 3 + (to)]++
}

inline take(from, to) {
  queue[((from) * 3 + (to)) * ROOM] = queue[((from) * 3 + (to)) * ROOM + 1];
  queue[((from) * 3 + (to)) * ROOM + 1] = queue[((from) * 3 + (to)) * ROOM + 2];
  queue[((from) * 3 + (to)) * ROOM + 2] = queue[((from) * 3 + (to)) * ROOM + 3];
  queue[((from) * 3 + (to)) * ROOM + 3] = 0;
  length[(from) * 3 + (to)]--
}

#define HEAD(from, to) queue[((from) * 3 + (to)) * ROOM]
#define NEXT(me, time) ((clock[me] > (time) -> clock[me] : (time)) + 1)
#define ONE ((_pid + 1) % 3)
#define OTHER ((_pid + 2) % 3)
#define OLDER(q) (request[_pid * 3 + (q)] != 0 && (request[_pid * 3 + (q)] < request[_pid * 3 + _pid] \
  || (request[_pid * 3 + (q)] == request[_pid * 3 + _pid] && (q) < _pid)))

inline hear(q) {
  request[_pid * 3 + (q)] = HEAD(q, _pid);
  clock[_pid] = NEXT(_pid, HEAD(q, _pid));
  take(q, _pid);
  send(_pid, q, ACK)
}

active [3] proctype Process() {
  do
  :: d_step { request[_pid * 3 + _pid] == 0 ->
       request[_pid * 3 + _pid] = clock[_pid]; acknowledged[_pid] = acknowledged[_pid] | (1 << _pid);
       send(_pid, ONE, clock[_pid]); send(_pid, OTHER, clock[_pid]) }
  :: d_step { length[ONE * 3 + _pid] > 0 && HEAD(ONE, _pid) < ACK && NEXT(_pid, HEAD(ONE, _pid)) <= LAST -> hear(ONE) }
  :: d_step { length[OTHER * 3 + _pid] > 0 && HEAD(OTHER, _pid) < ACK && NEXT(_pid, HEAD(OTHER, _pid)) <= LAST -> hear(OTHER) }
  :: d_step { length[ONE * 3 + _pid] > 0 && HEAD(ONE, _pid) == ACK ->
       acknowledged[_pid] = acknowledged[_pid] | (1 << ONE); take(ONE, _pid) }
  :: d_step { length[OTHER * 3 + _pid] > 0 && HEAD(OTHER, _pid) == ACK ->
       acknowledged[_pid] = acknowledged[_pid] | (1 << OTHER); take(OTHER, _pid) }
  :: d_step { !critical[_pid] && acknowledged[_pid] == 7 && !OLDER(ONE) && !OLDER(OTHER) ->
       critical[_pid] = 1; assert(critical[0] + critical[1] + critical[2] <= 1) }
  :: d_step { critical[_pid] ->
       critical[_pid] = 0; request[_pid * 3 + _pid] = 0; acknowledged[_pid] = 0;
       send(_pid, ONE, RELEASE); send(_pid, OTHER, RELEASE) }
  :: d_step { length[ONE * 3 + _pid] > 0 && HEAD(ONE, _pid) == RELEASE -> request[_pid * 3 + ONE] = 0; take(ONE, _pid) }
  :: d_step { length[OTHER * 3 + _pid] > 0 && HEAD(OTHER, _pid) == RELEASE -> request[_pid * 3 + OTHER] = 0; take(OTHER, _pid) }
  od
}
