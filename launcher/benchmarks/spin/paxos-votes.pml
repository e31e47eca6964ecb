/* The sample paxos-votes with three acceptors and two values, state by state. Ballots count from 1, 0 is none. */
#ifndef BALLOTS
#define BALLOTS 3 /* maxBallot + 1, up to 4 */
#endif

byte takes[3];           /* by acceptor: the greatest ballot that it takes part in */
byte voted[3];           /* the greatest that it has voted in, */
byte value[3];           /* and for what */
bool asked[5];           /* by ballot: 1a travels */
byte proposed[5];        /* the value of 2a */
byte votes[5];           /* 2b: a bit for each acceptor */
byte joined[5];          /* 1b: a bit for each acceptor, */
byte lastVoted[15];      /* [ballot * 3 + acceptor] its last vote before, */
byte lastValue[15];      /* and for what */

#define QUORUM(bits) ((bits) == 7 || (bits) == 3 || (bits) == 5 || (bits) == 6)
#define SAME(b, c) (!QUORUM(votes[c]) || proposed[b] == proposed[c])
#define AGREEMENT(b) assert(!QUORUM(votes[b]) || (SAME(b, 1) && SAME(b, 2) && SAME(b, 3) && SAME(b, 4)))

/* One answer and a second one show v safe: nobody voted, or the later vote was for v. */
#define LATER(b, v, p, q) (lastVoted[(b) * 3 + p] > 0 && lastValue[(b) * 3 + p] == (v) && lastVoted[(b) * 3 + p] >= lastVoted[(b) * 3 + q])
#define SHOW(b, v, p, q) ((joined[b] & (1 << p)) && (joined[b] & (1 << q)) && \
  ((lastVoted[(b) * 3 + p] == 0 && lastVoted[(b) * 3 + q] == 0) || LATER(b, v, p, q) || LATER(b, v, q, p)))
#define SAFE(b, v) (SHOW(b, v, 0, 1) || SHOW(b, v, 0, 2) || SHOW(b, v, 1, 2))

#define ACCEPTOR(b, a) \
  :: d_step { asked[b] && (b) > takes[a] -> takes[a] = (b); joined[b] = joined[b] | (1 << a); \
       lastVoted[(b) * 3 + a] = voted[a]; lastValue[(b) * 3 + a] = value[a] } \
  :: d_step { proposed[b] && (b) >= takes[a] -> takes[a] = (b); voted[a] = (b); value[a] = proposed[b]; \
       votes[b] = votes[b] | (1 << a); AGREEMENT(b) }
#define BALLOT(b) \
  :: d_step { asked[b] = 1 } \
  :: d_step { proposed[b] == 0 && SAFE(b, 1) -> proposed[b] = 1 } \
  :: d_step { proposed[b] == 0 && SAFE(b, 2) -> proposed[b] = 2 } \
  ACCEPTOR(b, 0) ACCEPTOR(b, 1) ACCEPTOR(b, 2)

active proctype All() {
  do
  BALLOT(1)
  BALLOT(2)
#if BALLOTS > 2
  BALLOT(3)
#endif
#if BALLOTS > 3
  BALLOT(4)
#endif
  od
}
