extension Timeline {
    /// Draws the timeline as one HTML page that needs no other file.
    package func page(title: String) -> String {
        let verdict =
            violation.map { "<a class='verdict' href='#l\($0.line)'>\(escaped($0.label))</a>" }
            ?? "<p>All checks passed.</p>"
        let legend = Kind.allCases.map { "<span><i class='\($0)'></i>\($0)</span>" }.joined()
        let log = lines.enumerated().map { "<li id='l\($0)'>\(escaped($1))</li>" }
        return """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <title>\(escaped(title))</title>
            <style>\(Self.style)</style>
            <header>
            <h1>\(escaped(title))</h1>\(verdict)
            <p class="legend">\(legend)
            <label>Zoom <input id="zoom" type="range" min="0" max="12" step="0.1" value="0"></label>
            <label>Filter <input id="filter" type="search"></label></p>
            </header>
            <div id="view"><div id="chart" data-duration="\(width)">
            <div class="row"><b>seconds</b><div class="track" id="axis"></div></div>
            \(lanes.map(section).joined(separator: "\n"))
            <div class="row overlay"><b></b><div class="track">\(violation.map(element) ?? "")</div></div>
            </div></div>
            <ol id="log">\(log.joined(separator: "\n"))</ol>
            <script>\(Self.script)</script>
            </html>

            """
    }

    /// The seconds that the chart covers. A margin keeps the last event off its edge.
    private var width: Double { max(duration, 0.001) * 1.01 }

    private func section(_ lane: Lane) -> String {
        let titles = [""] + lane.rows.keys.filter { !$0.isEmpty }.sorted()
        let rows = titles.map { title in
            let name = title.isEmpty ? "<b>\(escaped(lane.name))</b>" : "<em>\(escaped(title))</em>"
            let spans = (lane.rows[title] ?? []).map(element).joined()
            return "<div class='row'>\(name)<div class='track'>\(spans)</div></div>"
        }
        return "<section>\(rows.joined())</section>"
    }

    private func element(_ span: Span) -> String {
        let (left, length) = (100 * span.start / width, 100 * (span.end - span.start) / width)
        return "<a class='\(span.kind)' href='#l\(span.line)' tabindex='-1' "
            + "style='left:\(Float(left))%;width:\(Float(length))%'>"
            + "\(span.kind == .violation ? "" : escaped(span.label))</a>"
    }

    private func escaped(_ text: String) -> String {
        text.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
    }

    private static let style = """
        body { margin: 0; height: 100vh; display: flex; flex-direction: column;
            font: 13px system-ui, sans-serif; color: #1f2328; background: #fff; }
        header { padding: 10px 16px 0; }
        h1 { font-size: 17px; margin: 0 0 4px; }
        p { margin: 6px 0; }
        .verdict { color: #cf222e; font-weight: 600; }
        .legend { display: flex; flex-wrap: wrap; gap: 4px 14px; align-items: center; }
        .legend i { display: inline-block; width: 10px; height: 10px; margin-right: 4px; }
        #view { flex: 0 1 auto; max-height: 68vh; overflow: auto; }
        #chart { position: relative; }
        section { border-top: 1px solid #d0d7de; padding: 2px 0; }
        .row { display: flex; height: 16px; line-height: 16px; }
        .row > b, .row > em { position: sticky; left: 0; z-index: 2; flex: none; width: 130px;
            padding-left: 16px; box-sizing: border-box; background: #fff; white-space: nowrap; }
        .row > em { padding-left: 26px; font-size: 11px; font-style: normal; color: #59636e; }
        .track { position: relative; flex: 1; }
        .track > * { position: absolute; top: 1px; bottom: 1px; min-width: 2px; overflow: hidden;
            font-size: 10px; line-height: 14px; text-indent: 3px; white-space: nowrap;
            color: #1f2328; text-decoration: none; }
        #axis > * { border-left: 1px solid #8c959f; }
        .overlay { position: absolute; inset: 0; height: auto; pointer-events: none; }
        .overlay > b { background: none; }
        .leader { background: #4ac26b; } .candidate { background: #eac54f; }
        .follower { background: #ddf4ff; box-shadow: inset 1px 0 #54aeff; }
        .down, .track > .down { background: #424a53; color: #fff; }
        .partition { background: #fb8f44; } .event { background: #8c959f; }
        .request { background: #c297ff; box-shadow: inset -1px 0 #6639ba; }
        .violation { background: #cf222e; }
        #log { flex: 1 1 0; overflow: auto; margin: 0; padding: 6px 16px; list-style: none;
            border-top: 2px solid #d0d7de; font: 12px ui-monospace, monospace; }
        #log li { white-space: pre; }
        #log :target { background: #fff8c5; scroll-margin-top: 16vh; }
        """

    /// Zooms around the middle of the view, labels the visible part of the axis, shows a span's line
    /// as its tooltip, and filters the log.
    private static let script = """
        const [view, chart, axis, zoom, filter, log] =
            ["view", "chart", "axis", "zoom", "filter", "log"].map((id) => document.getElementById(id));
        function drawAxis() {
            const scale = axis.offsetWidth / chart.dataset.duration;
            const power = 10 ** Math.floor(Math.log10(80 / scale));
            const step = power * [1, 2, 5, 10].find((factor) => factor * power * scale >= 80);
            const end = Math.min(view.scrollLeft + view.clientWidth, axis.offsetWidth - 40) / scale;
            axis.replaceChildren();
            for (let tick = Math.floor(view.scrollLeft / scale / step); tick * step < end; tick++) {
                const label = axis.appendChild(document.createElement("span"));
                label.style.left = `${tick * step * scale}px`;
                label.textContent = Number((tick * step).toFixed(6));
            }
        }
        zoom.oninput = () => {
            const middle = (view.scrollLeft + view.clientWidth / 2) / chart.offsetWidth;
            chart.style.width = `${100 * 2 ** zoom.value}%`;
            view.scrollLeft = middle * chart.offsetWidth - view.clientWidth / 2;
            drawAxis();
        };
        view.onscroll = window.onresize = drawAxis;
        chart.onmouseover = ({ target }) => {
            if (target.hash) target.title = document.querySelector(target.hash).textContent;
        };
        filter.oninput = () => {
            for (const line of log.children) line.hidden = !line.textContent.includes(filter.value);
        };
        // Begin with the time before the violation, since a failed run can go on for long.
        const violation = document.querySelector(".overlay .violation");
        if (violation) {
            zoom.value = Math.log2(60 / Math.max(0.1, parseFloat(violation.style.left)));
            zoom.oninput();
            view.scrollLeft = 0;
        }
        drawAxis();
        if (!location.hash) document.querySelector(".verdict")?.click();
        """
}
