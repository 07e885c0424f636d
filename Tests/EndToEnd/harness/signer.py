"""Signs S3 requests by hand, so that tests can send what no real client would."""

import datetime
import hashlib
import hmac
from urllib.parse import parse_qsl, quote

SIGNED_CHUNKS = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD"


def sha256(data):
    return hashlib.sha256(data).hexdigest()


class Signer:
    """Signs one request to `/s3`, with a clock that is wrong by `minutes`."""

    def __init__(self, account, key=None, minutes=0, node=1):
        self.account, self.node = account, node
        self.key_id, secret = key or account.access_key
        self.time = f"{datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=minutes):%Y%m%dT%H%M%SZ}"
        self.scope = f"{self.time[:8]}/anywhere/s3/aws4_request"
        self.key = f"AWS4{secret}".encode()
        for part in self.scope.split("/"):
            self.key = hmac.digest(self.key, part.encode(), "sha256")

    def sign(self, kind, *lines):
        text = "\n".join([f"AWS4-HMAC-SHA256{kind}", self.time, self.scope, *lines])
        self.previous = hmac.new(self.key, text.encode(), "sha256").hexdigest()
        return self.previous

    def headers(self, method, target, payload, headers={}):
        path, _, query = f"/s3/{target}".partition("?")
        pairs = sorted((quote(name, ""), quote(value, "")) for name, value in parse_qsl(query, keep_blank_values=True))
        fields = dict(sorted((headers | {
            "host": f"127.0.0.1:{self.account.port + 10 * self.node}", "x-amz-date": self.time,
            "x-amz-content-sha256": payload}).items()))
        request = "\n".join([
            method, path, "&".join(map("=".join, pairs)), *(f"{name}:{value}" for name, value in fields.items()), "",
            ";".join(fields), payload])
        return fields | {"Authorization": (
            f"AWS4-HMAC-SHA256 Credential={self.key_id}/{self.scope},SignedHeaders={';'.join(fields)},"
            f"Signature={self.sign('', sha256(request.encode()))}")}

    def chunks(self, data, payload, trailer=None, size=65_536):
        """Encodes a body. Call this after `headers`."""
        is_signed, body = payload.startswith(SIGNED_CHUNKS), b""
        for chunk in [data[start:start + size] for start in range(0, len(data), size)] + [b""]:
            signature = f";chunk-signature={self.sign('-PAYLOAD', self.previous, sha256(b''), sha256(chunk))}"
            body += f"{len(chunk):x}{signature * is_signed}\r\n".encode() + (chunk and chunk + b"\r\n")
        if trailer:
            signature = self.sign("-TRAILER", self.previous, sha256(f"{trailer}\n".encode()))
            body += f"{trailer}\r\n".encode() + f"x-amz-trailer-signature:{signature}\r\n".encode() * is_signed
        return body + b"\r\n"

    def send(self, method, target, body, headers):
        return self.account.request(method, f"/s3/{target}", body, headers, self.node, signs_in=False)

    def request(self, method, target, body=b"", headers={}):
        return self.send(method, target, body, self.headers(method, target, sha256(body), headers))


def outcome(reply):
    """The status of a success, or the status and the code of an error."""
    return reply.status if reply.status < 300 else f"{reply.status} {reply.xml.findtext('Code')}"


def refusal(call, **arguments):
    """The code of the error with which a call of boto3 fails, or None."""
    import botocore.exceptions

    try:
        call(**arguments)
    except botocore.exceptions.ClientError as error:
        return error.response["Error"]["Code"]
