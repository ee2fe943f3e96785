"""Prints a hash of Synapse's database, without what changes when people only log in and read."""
import hashlib
import sqlite3
from fnmatch import fnmatch

# A table that is not named here counts, so one of a later version causes a question and no loss.
SESSIONS = """access_tokens refresh_tokens login_tokens sessions ui_auth_sessions* devices device_lists_*
    device_auth_providers user_ips user_daily_visits monthly_active_users user_filters presence_stream"""
READING = "receipts_* event_push_* sliding_sync_*"
DERIVED = """*_stats_* user_directory* users_in_public_rooms users_who_share_private_rooms event_search*
    stream_ordering_to_exterm cache_invalidation_* server_keys_json destinations"""
UPKEEP = """*_position *_positions *_stream_pos background_updates scheduled_tasks worker_*lock* sqlite_*
    event_txn_id* received_transactions"""
IGNORED = f"{SESSIONS} {READING} {DERIVED} {UPKEEP}".split()
ROWS = {"room_account_data": "account_data_type != 'm.fully_read'"}

db = sqlite3.connect("file:/data/homeserver.db?mode=ro", uri=True, timeout=60)
db.text_factory = lambda raw: raw.decode(errors="surrogateescape")
digest = hashlib.sha256()
for (table,) in db.execute("SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name").fetchall():
    if not any(fnmatch(table, pattern) for pattern in IGNORED):
        for row in db.execute(f'SELECT * FROM "{table}" WHERE {ROWS.get(table, "1")}'):
            digest.update(ascii((table, row)).encode())
print(digest.hexdigest())
