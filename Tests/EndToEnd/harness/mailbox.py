"""A real SMTP server that keeps what it gets."""

import email
import email.policy

from aiosmtpd.controller import Controller

from harness.machine import free_port
from harness.waiting import eventually


class Mailbox:
    """An SMTP server. `replies` maps an address to the answers that its next mails get."""

    def __init__(self):
        self.port, self.attempts, self.replies, self.controller = free_port(), [], {}, None
        self.start()

    def start(self):
        self.controller = Controller(self, hostname="127.0.0.1", port=self.port, ready_timeout=60)
        self.controller.start()

    def stop(self):
        if self.controller:
            self.controller.stop()
        self.controller = None

    async def handle_DATA(self, server, session, envelope):
        (address,) = envelope.rcpt_tos
        reply = (self.replies.get(address) or ["250 queued as 42"]).pop(0)
        self.attempts.append((address, email.message_from_bytes(envelope.content, policy=email.policy.default), reply))
        return reply

    def mails(self, user, code=""):
        return [mail for address, mail, reply in self.attempts if address == user.email and reply.startswith(code)]

    def wait(self, user, count):
        return eventually(lambda: len(mails := self.mails(user, "250")) >= count and mails)
