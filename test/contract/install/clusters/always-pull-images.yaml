# The admission plugin AlwaysPullImages is on.
args: --switch --images ARCHIVE
parts: [former]
admission: { container: { imagePullPolicy: Always } }
