protocol scrapers
    "An exporter keeps a worker for each scrape until it learns that the socket is closed."

sort Scraper
param workers: int = 6
param refuses: bool = false

network tcp
message Scrape
message Metrics

process Scraper
    dials Exporter
    var scraping: bool = false

    action Begin
        require not scraping
        scraping := true
        send Scrape

    action GiveUp
        require scraping
        scraping := false
        close Exporter

    on Metrics
        scraping := false
        close

single process Exporter
    var busy: map Scraper -> 0..workers + 1 = {s: 0 for s in Scraper}

    on Scrape from s
        if not refuses or busy[s] < workers
            busy[s] += 1
            send Metrics to s

    on disconnect(Scraper) from s
        busy[s] := max(0, busy[s] - 1)

invariant Enough: forall s: Scraper. busy[s] <= workers

instance one: Scraper = 1
instance three: Scraper = 3
instance limited: Scraper = 1, workers = 2, refuses = true
