protocol default_kept
single process Counter
    var n: 0..9 = 0
    var top: 0..9 = 1
    import default_module as first  #!
    import default_module as second
        top = 2
    action Up
        require n < top
        n += 1
        top := 2
refines default_module  #!
