# A webhook points all images to a mirror.
args: --switch --images ARCHIVE
parts: [former]
admission: { container: { image: mirror.example.com/image } }
