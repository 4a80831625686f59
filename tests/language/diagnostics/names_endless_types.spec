protocol t
type Tree = set[Tree]  #!
record List(head: bool, tail: List?)  #!
record Ping(pong: Pong?)  #!
record Pong(ping: Ping?)
var x: Tree = {}
var y: List = List(true, none)
var z: Ping = Ping(none)
action Go
    x := {}
