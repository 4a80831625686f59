protocol t
sort Node
var n: 0..3 = 0
var m: map Node -> 0..3 = {k: 0 for k in Node}
def next() = n'  #!
def same(k: int) = k == n
process Node
    var x: bool = false
    action Go
        require x'  #!
        x := not x
action Global(a: Node)
    n := n' + 1  #!
    m[a] := next()
invariant I: n' >= n  #!
reachable R: n' > 2  #!
step Up: n' >= n and m' == m and forall k: Node. m[k]' >= m'[k] and Node.x[k]' and Node.x'[k]
step Bad: same(n)' or 3' > 2  #!
step Local: forall k: Node. k' == k  #!
step Through: abs(m)' > 2  #!
