protocol payment
    "Only the first request with a key is charged."

sort Key

var charged: map Key -> 0..2 = {k: 0 for k in Key}

action Pay(k: Key, result: bool)
    require result == (charged[k] == 0)
    charged[k] := 1

instance two: Key = 2
