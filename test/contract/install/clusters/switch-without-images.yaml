# No tool manages MetalLB, so the switch needs images, which this metallbctl does not know.
args: --switch
isOfClone: true
parts: [former]
