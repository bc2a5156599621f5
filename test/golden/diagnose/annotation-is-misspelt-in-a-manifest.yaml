base: annotation-is-misspelt
cluster services web status: null
cluster services web metadata uid: null
