protocol pairs

sort Player
param most: int
assume most >= 0

var games: int = 0
var played: map Player -> int = {p: 0 for p in Player}

action Play(a: Player, b: Player)
    require a != b and games < most
    games += 1
    played[a] += 1
    played[b] += 1

invariant Counted: games == most implies sum(played[p] for p in Player) == 2 * most

instance small: Player = 3, most = 3
