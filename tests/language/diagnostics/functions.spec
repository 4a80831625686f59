protocol t
sort Job
record Entry(stamp: 0..3, job: Job)
var log: set[Entry] = {}
var q: seq[0..3] = []
def a = sorted(log)  #!
def b = max(log, key = lambda e: e.job)  #!
def c = sorted(q, reverse = true, key = abs)  #!
def d = min(q, key = lambda x, y: x)  #!
def e1 = reduce(lambda n, e: n + e.stamp, log, 0)  #!
def f = reduce(lambda n, x: n + x, q)  #!
def g = reduce(lambda n, x: {n}, q, 0)  #!
def h = reduce(lambda s, x: [s], q, [])  #!
def i = reduce(lambda n, x: n + broken, q, 0)
def broken = q + 1  #!
def j = reachable(0, lambda x: x + 1)  #!
def k = reachable(0, q)  #!
def l = let x = 1 in x + 1  #!
def m = sorted(enumerate(q), key = lambda (x, y): y)  #!
def o = let x = 1
    x + 1  #!
