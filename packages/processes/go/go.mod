module barksim

go 1.27
