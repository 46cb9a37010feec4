module gitlab.com/greyxor/slogor

go 1.27.0
