protocol parcels
    "A parcel is packed, and then shipped or cancelled."

sort Parcel
enum Stage = ordered, packed, shipped, cancelled
var stage: map Parcel -> Stage = {p: ordered for p in Parcel}

action Pack(p: Parcel)
    require stage[p] == ordered
    stage[p] := packed

action Ship(p: Parcel)
    require stage[p] == packed
    stage[p] := shipped

action Cancel(p: Parcel)
    require stage[p] in {ordered, packed}
    stage[p] := cancelled

instance two: Parcel = 2
