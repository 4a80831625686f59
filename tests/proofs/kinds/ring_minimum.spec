protocol ring_minimum
    "The lowest number travels backwards round a ring, and its owner wins when it returns."
param count: int
assume count >= 2
type Station = 0..count - 1
message Offer(number: Station)
process Station
    var least: Station = self
    var has_won: bool = false
    action Pass
        send Offer(least) to (self - 1) % count
    on Offer(number)
        has_won := has_won or number == self
        least := min(least, number)
invariant OneWinner: forall a, b: Station. has_won[a] and has_won[b] implies a == b
instance three: count = 3
