# The manual as a web site: "make site". repository.py adds the pages and the navigation.
site_name: Sentinel HA
docs_dir: theme
site_dir: ../target/site
use_directory_urls: false
hooks: [repository.py]

strict: true
validation:
  absolute_links: warn
  anchors: warn
  unrecognized_links: warn

theme:
  name: material
  font: false # Load nothing from other hosts.
  icon:
    logo: material/database-sync
  features: [navigation.footer, search.highlight]
  palette:
    - media: '(prefers-color-scheme: light)'
      scheme: default
      primary: blue grey
    - media: '(prefers-color-scheme: dark)'
      scheme: slate
      primary: blue grey
extra_css: [manual.css]

plugins:
  - search:
      # The search box splits a query at dashes, so the index must do the same.
      separator: '[\s\-,:;=()"`/]+|\.(?!\d)'

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } }
