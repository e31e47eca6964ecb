/* The sample two-phase-commit, state by state: a bit for each resource manager. */
#ifndef N
#define N 7 /* resource managers, up to 9 */
#endif

short ready, committed, aborted; /* stages; a manager in none of them works */
short sent;                      /* whose Prepared travels */
short heard;                     /* whom the transaction manager knows to be prepared */
byte decision;                   /* 1 commit, 2 abort */

#define CONSISTENT assert(!(committed && aborted))
#define WORKS(m) (((ready | committed | aborted) & (m)) == 0)
#define MANAGER(m) \
  :: d_step { WORKS(m) -> ready = ready | (m); sent = sent | (m) } \
  :: d_step { WORKS(m) -> aborted = aborted | (m); CONSISTENT } \
  :: d_step { decision == 0 && (sent & (m)) -> heard = heard | (m) } \
  :: d_step { decision == 1 -> ready = ready & ~(m); aborted = aborted & ~(m); committed = committed | (m); CONSISTENT } \
  :: d_step { decision == 2 -> ready = ready & ~(m); committed = committed & ~(m); aborted = aborted | (m); CONSISTENT }

active proctype All() {
  do
  :: d_step { decision == 0 && heard == (1 << N) - 1 -> decision = 1 }
  :: d_step { decision == 0 -> decision = 2 }
  MANAGER(1)
  MANAGER(2)
  MANAGER(4)
#if N > 3
  MANAGER(8)
#endif
#if N > 4
  MANAGER(16)
#endif
#if N > 5
  MANAGER(32)
#endif
#if N > 6
  MANAGER(64)
#endif
#if N > 7
  MANAGER(128)
#endif
#if N > 8
  MANAGER(256)
#endif
  od
}
