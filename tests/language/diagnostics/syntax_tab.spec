protocol t
var n: 0..3 = 0
action Go
	n := 1  #!
	require k > n  #!
