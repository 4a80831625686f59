protocol relay
sort Edge
message Purge
single process Origin
    action Publish
        send Purge to Shield  #!
single process Shield
    on Purge  #!
        choose e in Edge
        send Purge to e
process Edge
    on Purge
        pass
