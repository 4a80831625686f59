protocol habits
sort Client
process Client
    var tries: 0..2 = 0
    on crash #!
        tries := 0
    on timeout #!
        tries := 1
    action Reset
        require this.tries > 0 #!
        this.tries := 0 #!
