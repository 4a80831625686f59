protocol t
sort Acceptor, Client
message Ask(c: Client)
message Answer(a: Acceptor)
var total: 0..3 = 0
ghost seen: set[Acceptor] = {}
def enough() = total > 2
def all_promised() = forall a: Acceptor. promised[a]
def asked(c: Client) = sent Ask(c)
def pure(n: int) = n + 1
single process Main
    var state: 0..3 = 0
process Acceptor
    var promised: bool = false
    durable number: 0..3 = 0
    def other() = total  #!
    def later() = sent Answer(self)  #!
    action Go
        require total == 0  #!
        require enough()  #!
        require all_promised()  #!
        require sent Ask(_)  #!
        require exists c: Client. asked(c)  #!
        require exists a: Acceptor. promised[a]  #!
        require Acceptor.number[self] == 0  #!
        require state == pure(0)  #!
        total := 1  #!
        state += 1  #!
        Main.state := 2  #!
        Acceptor.promised[self] := true  #!
        seen += {self}
        send Answer(self)
    action Two
        require other() == 1 and later()
        pending := {}  #!
        number := 1
process Client
    var pending: set[Acceptor] = {}
    on Answer(a)
        pending += {a}
        number[a] := 1  #!
    action Start
        send Ask(self)
action Global
    require all_promised() and enough() and exists c: Client. asked(c)
    promised := {a: false for a in Acceptor}
    number := {a: total for a in Acceptor}
    total := pure(total)
invariant I: state >= 0 and pending != {c: {} for c in Client}
