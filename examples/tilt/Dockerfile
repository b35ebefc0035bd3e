FROM busybox:1.37
COPY www /www
CMD ["httpd", "-f", "-v", "-p", "8080", "-h", "/www"]
