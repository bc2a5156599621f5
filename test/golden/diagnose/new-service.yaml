# A Service that the controller has not given an address yet.
base: from-files
cluster services web status: {}
