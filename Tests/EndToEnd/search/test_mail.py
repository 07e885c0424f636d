"""Mail through real SMTP servers: aiosmtpd, and mailpit if it is installed or `MAILPIT` names it."""

import json
import re
import subprocess
import time
import urllib.request
import uuid

import pytest

from harness.cluster import PORT, cluster
from harness.machine import free_port, needs
from harness.mailbox import Mailbox
from harness.one_time_codes import one_time_code
from harness.waiting import eventually
from search.searcher import Searcher, admin

PAGE = "https://drive.example.org"


def refusal(*words):
    run = cluster.attempt(*words)
    assert run.returncode != 0, run.stdout
    return run.stderr


def use(url, *words):
    admin("mail", "set", url, "--from", "cairn@example.org", *words)


def with_address(user):
    user.email = f"{user.name}@example.org"
    admin("user", "set", user.name, "--email", user.email)
    return user


def mail_jobs():
    return next(kind for kind in admin("job", "status") if kind["kind"] == "mail")


def wait_until_idle():
    eventually(lambda: (jobs := mail_jobs())["waiting"] + jobs["running"] == 0)


def lines(mail):
    return [line[2:] for line in mail.get_content().splitlines() if line.startswith("- ")]


def share(owner, name, user):
    owner.share(owner.create_folder(name), user)
    eventually(lambda: any(item["name"] == name for item in user.api("GET", "notifications")["items"]))


@pytest.fixture
def settings():
    values = {"cluster.url": PAGE, "mail.delay": "1s", "mail.interval": "1s"}
    for name, value in values.items():
        admin("settings", "set", name, value)
    yield
    admin("mail", "disable")
    for name in [*values, "mail.from"]:
        admin("settings", "reset", name)


@pytest.fixture
def mailbox(settings):
    mailbox = Mailbox()
    use(f"smtp://127.0.0.1:{mailbox.port}")
    yield mailbox
    mailbox.stop()


@pytest.fixture
def ben():
    return with_address(Searcher())


@pytest.mark.smoke
def test_an_unseen_share_and_a_security_alert_are_mailed(mailbox, anna, ben):
    assert admin("mail", "test", "operator@example.org")["reply"] == "250 queued as 42"
    share(anna, "Grüße", ben)
    (digest,) = mailbox.wait(ben, 1)
    assert digest["Subject"] == f'{anna.name} shared "Grüße" with you'
    assert digest["From"] == "Cairn <cairn@example.org>"
    assert f"{PAGE}/drive/notifications" in digest.get_content()
    ben.api("POST", "me/tokens", {"name": "Backup"})
    alert = mailbox.wait(ben, 2)[1]
    assert 'The access token "Backup" was created from 127.0.0.1.' in alert.get_content()


def test_a_digest_has_only_unseen_notifications_of_the_chosen_kinds(mailbox, anna, ben):
    # With the server down, no mail is sent before everything has happened.
    admin("settings", "set", "mail.delay", "5s")
    mailbox.stop()
    chosen = json.loads(ben.run("account", "notification", "set", "--mail", "shared", "--json"))
    assert chosen["mail"] == ["shared", "security"] and "commented" in chosen["push"]
    share(anna, "seen", ben)
    ben.run("account", "notification", "list", "--mark-read")
    file = ben.put("root", "draft.txt", b"text")
    ben.share(file, anna, "write")
    anna.api("POST", f"files/{file}/comments", {"text": "muted"})
    share(anna, "one", ben)
    share(anna, "two", ben)
    mailbox.start()
    wait_until_idle()
    assert [line for mail in mailbox.mails(ben) for line in lines(mail)] == [
        f'{anna.name} shared "{name}" with you' for name in ("one", "two")]


def test_the_interval_holds_digests_back_but_no_security_alert(mailbox, anna, ben):
    admin("settings", "set", "mail.interval", "15s")
    start = time.monotonic()
    share(anna, "one", ben)
    mailbox.wait(ben, 1)
    share(anna, "two", ben)
    mailbox.wait(ben, 2)
    assert time.monotonic() - start >= 15

    admin("settings", "set", "mail.interval", "1d")
    share(anna, "three", ben)
    ben.run("account", "notification", "set", "--mail", "none")
    ben.api("PUT", "me/password", {"password": ben.password, "new_password": uuid.uuid4().hex})
    assert "Your password was changed" in mailbox.wait(ben, 3)[2].get_content()
    # The postponed digest would keep later tests from finding the queue empty.
    admin("user", "delete", ben.name, "--yes")


def test_displacing_notifications_does_not_lift_the_limit_on_security_mail(mailbox, ben):
    for _ in range(800):
        ben.api("DELETE", f"me/tokens/{ben.api('POST', 'me/tokens', {'name': 'x'})['token_id']}")
    ben.run("account", "notification", "list", "--mark-read")
    wait_until_idle()
    # The drive lets ten in a hundred pass. Each of the three gateways sends twenty at most.
    assert 10 <= sum("Security alert" in mail["Subject"] for mail in mailbox.mails(ben)) <= 63


def test_a_temporary_refusal_is_retried_with_the_same_id_and_a_permanent_one_is_not(mailbox, anna, ben):
    mailbox.replies[ben.email] = ["550 not a test", "451 try later", "250 ok", "550 no such user"]
    assert "550 not a test" in refusal("mail", "test", ben.email)
    share(anna, "retried", ben)
    mailbox.wait(ben, 1)
    share(anna, "refused", ben)
    eventually(lambda: mailbox.mails(ben, "550 no such"))
    share(anna, "next", ben)
    mailbox.wait(ben, 2)
    _, first, repeat, refused, last = mailbox.mails(ben)
    assert first["Message-ID"] == repeat["Message-ID"] and lines(first) == lines(repeat)
    assert len({mail["Message-ID"] for mail in (repeat, refused, last)}) == 3
    assert lines(last) == [f'{anna.name} shared "next" with you']


def test_a_disabled_account_gets_no_mail_not_even_one_that_was_queued(mailbox, anna, ben):
    admin("settings", "set", "mail.delay", "5s")
    mailbox.stop()
    share(anna, "confidential", ben)
    eventually(lambda: (jobs := mail_jobs())["waiting"] + jobs["running"] > 0)
    admin("user", "disable", ben.name)
    mailbox.start()
    wait_until_idle()
    assert mailbox.mails(ben) == []


def test_a_dead_server_pauses_mail_and_loses_none(mailbox, anna, ben):
    mailbox.stop()
    assert "connect" in refusal("mail", "test", "operator@example.org")
    share(anna, "waits", ben)
    eventually(lambda: "accepts no mail" in json.dumps(admin("status")))
    cluster.run("restart", "2")
    mailbox.start()
    wait_until_idle()
    assert len(mailbox.mails(ben)) == 1 and mail_jobs()["dead"] == 0


def test_names_add_no_headers_and_no_lines(mailbox, anna, ben):
    title = 'A"\r\nBcc: x@example.org\r\n\r\n<y@example.org>, ü'
    name = "=?utf-8?Q?x=0D=0ABcc=3A_x?=\u2028- forged " + "ü" * 90
    admin("settings", "set", "cluster.title", title)
    try:
        share(anna, name, ben)
        (mail,) = mailbox.wait(ben, 1)
    finally:
        admin("settings", "reset", "cluster.title")
    sentence = f'{anna.name} shared "{name}" with you'.replace("\u2028", " ")
    assert mail["Subject"] == sentence and lines(mail) == [sentence]
    assert [address.addr_spec for address in mail["From"].addresses] == ["cairn@example.org"]
    assert "Bcc" not in mail and not mail.defects


def test_invitations_and_password_resets_mail_a_link_that_works(mailbox, anna):
    admin("user", "set", anna.name, "--administrator")
    name = f"new-{uuid.uuid4().hex[:8]}"
    user = type("Invited", (), {"email": f"{name}@example.org"})
    invitation = anna.api("POST", "admin/users", {"name": name, "email": user.email})
    assert invitation["mailed_to"] == user.email
    assert f"{PAGE}/welcome#{invitation['user_id']}-{invitation['password']}" in mailbox.wait(user, 1)[0].get_content()

    assert admin("user", "reset-password", name)["mailed_to"] == user.email
    password = re.search(r"/welcome#\d+-(\S+)", mailbox.wait(user, 2)[1].get_content())[1]
    login = {"name": name, "password": password, "new_password": uuid.uuid4().hex, "client_name": "tests"}
    assert anna.api("POST", "login", login)["token"]
    assert "mailed_to" not in admin("user", "create", f"{name}-2")


def test_uploads_through_a_link_are_one_notification(mailbox, ben):
    folder = ben.create_folder("Homework")
    link = ben.api("POST", "shares/public", {"resource_id": folder, "permission": "upload"})["share_link"]
    ben.api("POST", "me/tokens", {"name": "Its mail shows that the drive has its job queues"})
    mailbox.wait(ben, 1)
    for name in "abc":
        subprocess.run(
            ["curl", "--fail", "--silent", "--insecure", "--request", "PUT", "--data", name,
             f"https://127.0.0.1:{PORT + 10}/api/v1/folders/{folder}/files/{name}?link={link.split('/')[-1]}"],
            check=True, capture_output=True)
    assert lines(mailbox.wait(ben, 2)[1]) == ['Files were uploaded to "Homework" through a link']
    assert [item["type"] for item in ben.api("GET", "notifications")["items"]] == ["link_upload", "security"]


def test_a_server_elsewhere_needs_tls_and_bad_settings_are_refused(mailbox):
    # libcurl resolves this name to loopback, but Cairn treats it like any other.
    use(f"smtp://mail.localhost:{mailbox.port}")
    assert "SSL" in refusal("mail", "test", "plain@example.org")
    assert "plain@example.org" not in [address for address, _, _ in mailbox.attempts]
    assert "credentials" in refusal("mail", "set", "smtp://a:b@example.org", "--from", "a@example.org")
    assert "sender" in refusal("mail", "set", "smtp://example.org", "--from", "a@example.org\nBcc: b")
    admin("mail", "disable")
    assert "mail set" in refusal("mail", "test", "operator@example.org")
    admin("settings", "reset", "cluster.url")
    assert "cluster.url" in refusal("mail", "set", "smtp://example.org", "--from", "a@example.org")


@pytest.fixture
def mailpit(tmp_path):
    """Starts a mailpit that demands STARTTLS and a login. Yields its SMTP port and a function for its API."""
    subprocess.run(
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=mail.localhost "
        "-addext subjectAltName=DNS:mail.localhost".split(), cwd=tmp_path, check=True, capture_output=True)
    (tmp_path / "login").write_text("cairn:se:cret\n")
    smtp, web = free_port(), free_port()
    process = subprocess.Popen(
        ["mailpit", "--smtp", f"127.0.0.1:{smtp}", "--listen", f"127.0.0.1:{web}", "--database", "mail.db",
         "--smtp-tls-cert", "cert.pem", "--smtp-tls-key", "key.pem", "--smtp-require-starttls", "--smtp-auth-file",
         "login", "--enable-chaos", "--smtp-disable-rdns", "--disable-version-check"], cwd=tmp_path)

    def api(path, body=None):
        request = urllib.request.Request(
            f"http://127.0.0.1:{web}/api/v1/{path}", body and json.dumps(body).encode(), method="PUT" if body else "GET")
        try:
            return json.load(urllib.request.urlopen(request))
        except urllib.error.URLError:
            assert process.poll() is None

    try:
        eventually(lambda: api("messages"))
        yield smtp, api
    finally:
        process.terminate()
        process.wait()


@needs("mailpit", "openssl")
def test_mailpit_gets_mail_only_with_a_trusted_certificate_and_despite_its_chaos(settings, mailpit, anna, ben, tmp_path):
    port, api = mailpit
    use(f"smtp://mail.localhost:{port}", "--credentials", str(tmp_path / "login"))
    assert "cret" not in json.dumps([admin("mail", "show"), admin("settings", "list"), admin("audit", "list")])
    assert "certificate" in refusal("mail", "test", "operator@example.org")
    try:
        for node in "123":
            cluster.run("restart", node, SSL_CERT_FILE=str(tmp_path / "cert.pem"))
        assert admin("mail", "test", "operator@example.org")["reply"].startswith("250")

        for stage, code in (("Authentication", 535), ("Sender", 451), ("Recipient", 452)):
            api("chaos", {stage: {"ErrorCode": code, "Probability": 100}})
            assert str(code) in refusal("mail", "test", "operator@example.org")
        api("chaos", {"Authentication": {"ErrorCode": 535, "Probability": 100}})
        share(anna, "survives", ben)
        eventually(lambda: "535" in json.dumps(admin("status")))
        api("chaos", {"Recipient": {"ErrorCode": 451, "Probability": 0}})
        wait_until_idle()
        mails = api(f"search?query=to:{ben.email}")["messages"]
        assert [mail["Subject"] for mail in mails] == [f'{anna.name} shared "survives" with you']
    finally:
        for node in "123":
            cluster.run("restart", node)


# Links that users request themselves.


def error_of(user, *request):
    with pytest.raises(AssertionError) as raised:
        user.api(*request)
    return json.loads(raised.value.args[0][3])["error"]["code"]


def mailed_code(mailbox, user, mark, count=1):
    def codes():
        return [found for mail in mailbox.mails(user, "250") for found in re.findall(f"{re.escape(PAGE + mark)}(\\S+)", mail.get_content())]

    return eventually(lambda: len(codes()) >= count and codes())[-1]


def reset_login(mailbox, user, count=1):
    """Requests a link, and returns the login that the page makes of it."""
    user.api("POST", "login/reset", {"name": user.email.upper()})
    password = mailed_code(mailbox, user, "/welcome#", count).partition("-")[2]
    return {"name": user.name, "password": password, "new_password": f"new {uuid.uuid4()}"}


def change_address(mailbox, user, address):
    user.api("POST", "me/email", {"email": address})
    user.email = address
    return {"code": mailed_code(mailbox, user, "/drive/settings#confirm=")}


@pytest.mark.smoke
def test_a_forgotten_password_is_replaced_through_a_link_that_works_once(mailbox, anna, ben):
    ben.api("POST", "login/reset", {"name": "nobody@example.org"})
    login = reset_login(mailbox, ben)
    ben.api("POST", "login", {"name": ben.email, "password": ben.password})  # the request has changed nothing
    assert error_of(ben, "POST", "login", login | {"name": anna.name}) == "wrong_password"
    assert error_of(ben, "POST", "login", {"name": ben.name, "password": login["password"]}) == "password_expired"
    anna.api("POST", "login", login)
    assert error_of(ben, "GET", "me") == "unauthorized"
    assert error_of(anna, "POST", "login", login) == "wrong_password"
    anna.api("POST", "login", {"name": ben.name, "password": login["new_password"]})


def test_a_reset_needs_the_second_factor_and_ends_with_containment(mailbox, anna, ben):
    secret = ben.api("POST", "me/two-factor")["secret"]
    codes = ben.api("PUT", "me/two-factor", {"secret": secret, "code": one_time_code(secret), "password": ben.password})["recovery_codes"]
    login = reset_login(mailbox, ben)
    assert error_of(anna, "POST", "login", login) == "code_required"
    anna.api("POST", "login", login | {"code": codes[0]})
    login = reset_login(mailbox, ben, 2)
    admin("user", "contain", ben.name, "--since", "1h")
    admin("user", "enable", ben.name)
    assert error_of(anna, "POST", "login", login | {"code": codes[1]}) == "wrong_password"


def test_a_new_address_counts_once_it_is_confirmed_and_until_containment(mailbox, anna, ben):
    assigned = ben.email
    confirmation = change_address(mailbox, ben, f"other-{ben.email}")
    assert error_of(anna, "PUT", "me/email", confirmation) == "token_invalid"
    assert ben.api("GET", "me/notification-settings")["email"] == assigned
    ben.api("PUT", "me/email", confirmation)
    assert ben.api("GET", "me/notification-settings")["email"] == ben.email
    admin("user", "contain", ben.name, "--since", "1h")
    assert admin("user", "show", ben.name)["email"] == assigned


def test_an_address_in_a_domain_that_gives_access_is_for_administrators_to_change(mailbox, anna, ben):
    domain = f"{ben.name}.example"
    admin("domain", "add", domain)
    admin("user", "set", ben.name, "--email", f"ben@{domain}")
    assert error_of(ben, "POST", "me/email", {"email": "ben@elsewhere.example"}) == "forbidden"
    assert error_of(anna, "POST", "me/email", {"email": f"anna@{domain.upper()}"}) == "forbidden"


def test_an_intruder_s_address_ends_with_the_owner_s_recovery(mailbox, anna, ben):
    ben.api("PUT", "me/email", change_address(mailbox, ben, f"intruder-{ben.email}"))
    ben.api("PUT", "me/password", {"password": ben.password, "new_password": f"new {uuid.uuid4()}", "revoke_tokens": True})
    assert admin("user", "show", ben.name)["email"] is None


def test_neither_a_stranger_nor_a_stolen_session_can_hold_up_a_reset(mailbox, anna, ben):
    ben.api("POST", "me/tokens", {"name": "the thief's"})
    login = reset_login(mailbox, ben)
    for _ in range(3):
        anna.api("POST", "login/reset", {"name": ben.name})
    ben.api("POST", "me/email", {"email": f"other-{ben.email}"})
    assert error_of(ben, "PATCH", "me", {"display_name": "Anna\u200b"}) == "bad_field"
    for number in range(5):
        ben.api("PATCH", "me", {"display_name": f"Thief {number}"})
    assert error_of(ben, "PATCH", "me", {"display_name": "Thief"}) == "too_many_attempts"
    anna.api("POST", "login", login)
    assert "the thief's" not in str(admin("user", "token", "list", ben.name))
