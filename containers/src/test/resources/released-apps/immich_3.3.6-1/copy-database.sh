#!/bin/bash
# Runs once in the new, empty cluster. Immich's indexes need the schema public while they are restored.
set -euo pipefail
PGPASSWORD=$POSTGRES_PASSWORD pg_dump -h "$COPY_FROM" -U postgres immich |
  sed "/^SELECT pg_catalog.set_config('search_path'/s/''/'public, pg_catalog'/" |
  psql -q -U postgres -v ON_ERROR_STOP=1 --single-transaction -f - immich
touch /old/copied
