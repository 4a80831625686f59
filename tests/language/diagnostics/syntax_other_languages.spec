protocol other_languages

sort Node = 3                                   #!

process Node
    var sent: 0..3 = 0                          #!
    var next: Optional[Node] = none

    action Send
        require sent < 3
        sent += 1

    action Wait
        require next == none
        skip                                    #!

VARIABLES a, b                                  #!

Init == x = 0                                   #!

val limit = 3                                   #!

action Next
    let n = CHOOSE n \in Node : n \in s         #!
    x' := 1                                     #!
    UNCHANGED s                                 #!
    s := s \cup {n}                             #!

invariant Card: s.size() < 2                    #!
invariant Live: <>(x == 3)                      #!
temporal Again: always (x < 4)                  #!
