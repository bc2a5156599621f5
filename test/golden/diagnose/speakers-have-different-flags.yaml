base: healthy-layer2
answers views node1 verdict layer2 announces: true
answers views node1 speaker options balanced: true
