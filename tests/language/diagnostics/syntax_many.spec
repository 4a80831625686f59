protocol many
    "Every line that is wrong is told, in one pass."
sort Node
param max_term: int
type Term = 0..max_term
message Vote(from_: Node, term: Term  #!
message Ask(term: Term)
process Node
    var term: Term = 0
    var voted: Node? = none
    on Ask(t)
        require t => term  #!
        term := t
        voted = none
        send Vote(self, trem)  #!
    action Start
        require term < max_term
        term += {1}  #!
invariant One: forall a, b: Node. term[a] = term[b]  #!
invariant Two: forall a, b: Nod. term[a] == term[b]  #!
instance small: Node = 3, max_term = 1  expect hold  #!
