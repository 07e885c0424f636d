# What doctor says about a proxy that is set up wrongly, and the clients behind one that limits bodies.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=proxy \
    -addext subjectAltName=IP:127.0.0.1 -keyout proxy.key -out proxy.pem
site() { echo "server { listen 127.0.0.1:$1 ssl; location / { proxy_pass http://127.0.0.1:7400; $2 } }"; }
cat > nginx.conf << END
user root; pid nginx.pid; error_log stderr; events {}
http {
    access_log off; ssl_certificate proxy.pem; ssl_certificate_key proxy.key; client_body_temp_path bodies;
    $(site 8001 '')
    $(site 8002 'client_max_body_size 100m; proxy_http_version 1.1; proxy_bind 127.0.0.2;
        proxy_set_header Host $http_host; proxy_set_header X-Forwarded-For $remote_addr;
        proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection;')
    server { listen 127.0.0.1:8003 ssl; return 200 'another site'; }
}
END
nginx -p "$HOME" -c nginx.conf
export CAIRN_DATA=$HOME/data
cairn server --client-plain --set cluster.url=https://127.0.0.1:8001 > output &
eventually 60 grep -q /welcome output
says 'certificate +PROBLEM' cairn admin doctor
export SSL_CERT_FILE=$HOME/proxy.pem
for problem in X-Forwarded-For WebSockets client_max_body_size; do says "proxy +PROBLEM .*$problem" cairn admin doctor; done
cairn admin settings set cluster.url https://127.0.0.1:8003
says 'address +PROBLEM .*not from this cluster' cairn admin doctor
cairn admin settings set cluster.url https://127.0.0.1:8002
eval "$({ cairn admin doctor || true; } | grep -o 'cairn admin settings set cluster.trusted-proxies [0-9.]*' || echo false)"
eventually 20 says 'proxy +ok' cairn admin doctor
passed "doctor names each mistake, and its cure for client addresses works"

log_in "$(link_in < output | sed s/8001/8002/)" --ca proxy.pem
check_features
mkdir synced
cat large photo.jpg > synced/larger
cairn sync synced --remote /synced --once
cairn cat /synced/larger | cmp - synced/larger
check_data
passed "put and sync pass 120 MB through a proxy that allows 100"
