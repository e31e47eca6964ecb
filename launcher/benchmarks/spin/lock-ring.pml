/* The sample lock-ring with three hosts, state by state. The names are those of its bounds. */
#ifndef EPOCHS
#define EPOCHS 3
#define LOCKS 2
#define REACH 2
#endif

bool held[LOCKS * 3];                  /* [lock * 3 + host] */
byte epoch[LOCKS * 3];
byte handed[LOCKS * (EPOCHS + 2)];     /* [lock * (EPOCHS + 2) + epoch] to whom, counted from 1 */
byte announced[LOCKS * (EPOCHS + 2)];  /* who said that it holds the lock */

#define AT(l, e) ((l) * (EPOCHS + 2) + (e))
#define GRANT(l, h, d) \
  :: d_step { held[(l) * 3 + h] && epoch[(l) * 3 + h] < EPOCHS -> \
       held[(l) * 3 + h] = 0; handed[AT(l, epoch[(l) * 3 + h] + 1)] = (h + d) % 3 + 1 }
#define ACCEPT(l, h, e) \
  :: d_step { handed[AT(l, e)] == h + 1 && (e) > epoch[(l) * 3 + h] -> held[(l) * 3 + h] = 1; epoch[(l) * 3 + h] = (e); \
       assert(announced[AT(l, e)] == 0 || announced[AT(l, e)] == h + 1); announced[AT(l, e)] = h + 1; \
       assert(held[(l) * 3] + held[(l) * 3 + 1] + held[(l) * 3 + 2] <= 1) }
#if EPOCHS > 6
#define MORE(l, h) ACCEPT(l, h, 7) ACCEPT(l, h, 8) ACCEPT(l, h, 9)
#else
#define MORE(l, h)
#endif
#if EPOCHS > 3
#define ALL(l, h) ACCEPT(l, h, 2) ACCEPT(l, h, 3) ACCEPT(l, h, 4) ACCEPT(l, h, 5) ACCEPT(l, h, 6) MORE(l, h)
#else
#define ALL(l, h) ACCEPT(l, h, 2) ACCEPT(l, h, 3)
#endif
#if REACH > 1
#define HOST(l, h) GRANT(l, h, 1) GRANT(l, h, 2) ALL(l, h)
#else
#define HOST(l, h) GRANT(l, h, 1) ALL(l, h)
#endif
#define LOCK(l) HOST(l, 0) HOST(l, 1) HOST(l, 2)

init {
  d_step {
    byte lock;
    for (lock : 0 .. LOCKS - 1) { held[lock * 3] = 1; epoch[lock * 3] = 1 }
    lock = 0
  }
  do
  LOCK(0)
#if LOCKS > 1
  LOCK(1)
#endif
#if LOCKS > 2
  LOCK(2)
#endif
#if LOCKS > 3
  LOCK(3)
#endif
#if LOCKS > 4
  LOCK(4)
#endif
  od
}
