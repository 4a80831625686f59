protocol folds
    "Each invariant compares a fold, a key or a recursion with another way to compute the same."

sort Job
type Host = 0..2
record Entry(seq: 0..2, job: Job)
quorum Most of Host

var log: set[Entry] = {}
var digits: seq[0..2] = []
var newest: Entry? = none

def position(e: Entry) = e.seq
def number(q: seq[0..2]): int = 0 if q == [] else 10 * number(q[:len(q) - 1]) + last(q)
def even(n: int): bool = n == 0 or odd(n - 1)
def odd(n: int): bool = n != 0 and even(n - 1)
def spread =
    let low = min(log, key = position)
    let high = max(log, key = lambda e: e.seq)
    high.seq - low.seq

action Add(e: Entry)
    require forall o in log. o.seq != e.seq
    log += {e}
    digits += [e.seq]
    if newest == none or newest.seq < e.seq
        newest := e

invariant Sorted: [e.seq for e in sorted(log, key = position)] == sorted(digits)
invariant Stable:
    sorted(digits, key = lambda d: d % 2) == [d for d in digits if d != 1] + [d for d in digits if d == 1]
invariant First: digits == [] or max(digits, key = lambda d: 0) == digits[0]
invariant Spread: newest != none implies spread == newest.seq - min(digits)
invariant Number: reduce(lambda n, d: 10 * n + d, digits, 0) == number(digits)
invariant Reversed: reduce(lambda q, d: [d] + q, digits, []) == reversed(digits)
invariant Newest:
    newest == reduce(lambda b, e: e if b == none or b.seq < e.seq else b, sorted(log, key = position), none)
invariant Counts: let m = reduce(lambda m, d: m with [d] = m[d] + 1, digits, {h: 0 for h in Host}). m[0] <= 1
invariant Parity: even(len(digits)) == (len(log) % 2 == 0)
invariant Chain: digits == [] or reachable(digits[0], zip(digits, digits[1:])) == elems(digits)
invariant Pairs: forall (i, d) in enumerate(digits). digits[i] == d
invariant Majority: (elems(digits) in Most) == (len(log) >= 2)
terminal: len(log) == 3

instance main: Job = 2
