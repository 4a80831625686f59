protocol deletable_register
    "One key of a store with compare-and-set and delete, as it is without concurrency (Herlihy and Wing, Linearizability, 1990, section 2)."

sort Value
param compares: bool = true

var value: Value? = none
ghost blind: bool = false    # a compare-and-set has replaced what it did not expect

# Each action is an operation: its parameters are what is asked, and `result` is what is answered.
action Read(result: Value?)
    require result == value

action Write(v: Value?)
    value := v

action Cas(old: Value?, new: Value?, result: bool)
    require result == (value == old or not compares)
    if result
        blind := blind or value != old
        value := new

# A delete that answers whether there was a value.
action Unset(result: bool)
    require result == (value != none)
    value := none

invariant NeverBlind: not blind
reachable Written: exists v: Value. value == v

scenario write_and_swap
    Write(Value1)
    Cas(Value1, Value2, true)
    Read(Value2)
    Unset(true)
    Unset(false)

impossible scenario deletes_nothing
    Unset(true)

impossible scenario stale_read
    Write(Value1)
    Read(none)

instance two: Value = 2
    expect holds
    states 3 by "TLC"
    orbits 2 by "TLC"

instance blind: Value = 1, compares = false
    expect violates NeverBlind
    length 1 by "TLC"
