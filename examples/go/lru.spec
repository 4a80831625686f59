protocol lru
    "A cache that evicts the key that was used least recently."

sort Key, Value
param capacity: int

var keys: seq[Key] = []  # the oldest first
var values: map Key -> Value? = {k: none for k in Key}

def without(key: Key) = [k for k in keys if k != key]

action Add(key: Key, value: Value, evicts: bool)
    require evicts == (values[key] == none and len(keys) == capacity)
    if evicts
        values[keys[0]] := none
        keys := without(keys[0])
    keys := without(key) + [key]
    values[key] := value

action Get(key: Key, result: Value?)
    require result == values[key]
    if result != none
        keys := without(key) + [key]

action Remove(key: Key)
    keys := without(key)
    values[key] := none

invariant Bounded: len(keys) <= capacity

instance small: Key = 3, Value = 2, capacity = 2
