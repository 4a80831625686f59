protocol token_bucket
    "A rate limiter grants no more than it was given."
param burst: int
assume burst >= 1
var tokens: int = burst
var refills: int = 0
var granted: int = 0
action Tick
    refills += 1
    tokens := min(burst, tokens + 1)
action Grant
    require tokens >= 1
    tokens -= 1
    granted += 1
invariant Rate: granted <= burst + refills
instance small: burst = 2, bound refills <= 3
