protocol ring
    "A lock: whoever has the token may enter."

param nodes: int
param tokens: int = 1
type Node = 0..nodes - 1
enum Phase = outside, waiting, inside

network fifo
message Token

process Node
    durable has: bool = self < tokens
    durable phase: Phase = outside

    action Ask
        require phase == outside
        phase := waiting

    action Enter
        require has and phase == waiting
        phase := inside

    action Leave
        require phase == inside
        phase := outside
        has := false
        send Token to (self + 1) % nodes

    action Pass
        require has and phase == outside
        has := false
        send Token to (self + 1) % nodes

    on Token
        require not has
        has := true

instance small: nodes = 3
