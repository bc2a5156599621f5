# The node that has the label is the one that was meant.
base: speakers-select-no-node
cluster snapshot nodes node2 metadata labels edge: enabled
