"""Does the work of an authenticator app."""

import base64
import hashlib
import hmac
import time


def one_time_code(secret):
    step = int(time.time() // 30).to_bytes(8)
    hashed = hmac.digest(base64.b32decode(secret), step, hashlib.sha1)
    return f"{int.from_bytes(hashed[hashed[19] & 15:][:4]) & 0x7FFFFFFF:010}"[-6:]
