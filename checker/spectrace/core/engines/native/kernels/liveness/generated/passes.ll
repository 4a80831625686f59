; made from 434a807cc74e910df06ff780bfafdd313ac9ce5393414a556b7a7c5fbff52848
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @drop_finite(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, i64 %6) nounwind {
  %8 = icmp slt i64 %5, 1
  br i1 %8, label %63, label %9
9:
  %10 = icmp sgt i64 %6, 0
  br label %39
11:
  %12 = select i1 %46, i64 %1, i64 0
  %13 = getelementptr i64, ptr %0, i64 %45
  %14 = getelementptr i64, ptr %13, i64 %12
  %15 = load i64, ptr %14, align 8
  %16 = icmp slt i64 %45, -1
  %17 = select i1 %16, i64 %1, i64 0
  %18 = getelementptr i8, ptr %13, i64 8
  %19 = getelementptr i64, ptr %18, i64 %17
  %20 = load i64, ptr %19, align 8
  %21 = sub i64 %20, %15
  %22 = icmp sgt i64 %21, 0
  br i1 %22, label %52, label %28
23:
  %24 = zext nneg i32 %61 to i64
  %25 = getelementptr i8, ptr %4, i64 %24
  %26 = load i8, ptr %25, align 1
  %27 = icmp eq i8 %26, 0
  br i1 %27, label %34, label %28
28:
  %29 = phi i1 [ false, %11 ], [ true, %23 ], [ false, %34 ]
  %30 = zext i1 %29 to i8
  store i8 %30, ptr %49, align 1
  %31 = xor i1 %29, true
  %32 = zext i1 %31 to i64
  %33 = add nsw i64 %40, %32
  br label %36
34:
  %35 = icmp samesign ugt i64 %53, 1
  br i1 %35, label %52, label %28
36:
  %37 = phi i64 [ %33, %28 ], [ %40, %39 ]
  %38 = icmp eq i64 %42, %5
  br i1 %38, label %63, label %39
39:
  %40 = phi i64 [ 0, %9 ], [ %37, %36 ]
  %41 = phi i64 [ 0, %9 ], [ %42, %36 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = xor i64 %41, -1
  %44 = add nsw i64 %5, %43
  %45 = select i1 %10, i64 %41, i64 %44
  %46 = icmp slt i64 %45, 0
  %47 = select i1 %46, i64 %5, i64 0
  %48 = getelementptr i8, ptr %4, i64 %45
  %49 = getelementptr i8, ptr %48, i64 %47
  %50 = load i8, ptr %49, align 1
  %51 = icmp eq i8 %50, 0
  br i1 %51, label %36, label %11
52:
  %53 = phi i64 [ %55, %34 ], [ %21, %11 ]
  %54 = phi i64 [ %56, %34 ], [ %15, %11 ]
  %55 = add nsw i64 %53, -1
  %56 = add i64 %54, 1
  %57 = icmp slt i64 %54, 0
  %58 = select i1 %57, i64 %3, i64 0
  %59 = getelementptr i32, ptr %2, i64 %54
  %60 = getelementptr i32, ptr %59, i64 %58
  %61 = load i32, ptr %60, align 4
  %62 = icmp sgt i32 %61, -1
  br i1 %62, label %23, label %34
63:
  %64 = phi i64 [ 0, %7 ], [ %37, %36 ]
  ret i64 %64
}
define noundef i64 @spread_nodes(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, i64 %6, ptr readonly %7, i64 %8, i64 %9, ptr %10, i64 %11, ptr %12, i64 %13, ptr %14, i64 %15) nounwind {
  %17 = icmp slt i64 %11, 1
  br i1 %17, label %133, label %18
18:
  %19 = icmp ne i64 %6, 0
  br label %115
20:
  %21 = phi i64 [ %99, %98 ], [ 0, %95 ]
  %22 = icmp eq i64 %118, %11
  br i1 %22, label %133, label %115
23:
  %24 = phi i64 [ %105, %98 ], [ %117, %115 ]
  %25 = phi i64 [ %99, %98 ], [ %116, %115 ]
  %26 = getelementptr i8, ptr %10, i64 %24
  %27 = load i8, ptr %26, align 1
  br i1 %19, label %41, label %28
28:
  %29 = getelementptr i32, ptr %4, i64 %24
  %30 = load i32, ptr %29, align 4
  %31 = sext i32 %30 to i64
  %32 = zext i8 %27 to i64
  %33 = icmp slt i32 %30, 0
  %34 = select i1 %33, i64 %8, i64 0
  %35 = add i64 %34, %31
  %36 = mul i64 %35, %9
  %37 = getelementptr i8, ptr %7, i64 %36
  %38 = getelementptr i8, ptr %37, i64 %32
  %39 = load i8, ptr %38, align 1
  %40 = zext i8 %39 to i64
  br label %41
41:
  %42 = phi i64 [ %40, %28 ], [ 0, %23 ]
  %43 = getelementptr i64, ptr %0, i64 %24
  %44 = load i64, ptr %43, align 8
  %45 = icmp ne i64 %42, 0
  %46 = icmp ne i8 %27, 0
  %47 = select i1 %19, i1 %46, i1 false
  %48 = select i1 %45, i1 true, i1 %47
  br i1 %48, label %49, label %52
49:
  %50 = getelementptr i8, ptr %43, i64 8
  %51 = load i64, ptr %50, align 8
  br label %52
52:
  %53 = phi i64 [ %51, %49 ], [ 0, %41 ]
  %54 = sub i64 %53, %44
  %55 = icmp slt i64 %54, 1
  br i1 %55, label %95, label %56
56:
  %57 = zext i8 %27 to i64
  %58 = getelementptr i8, ptr %7, i64 %57
  br label %119
59:
  br i1 %19, label %60, label %73
60:
  %61 = select i1 %126, i64 %5, i64 0
  %62 = getelementptr i32, ptr %4, i64 %123
  %63 = getelementptr i32, ptr %62, i64 %61
  %64 = load i32, ptr %63, align 4
  %65 = sext i32 %64 to i64
  %66 = icmp slt i32 %64, 0
  %67 = select i1 %66, i64 %8, i64 0
  %68 = add i64 %67, %65
  %69 = mul i64 %68, %9
  %70 = getelementptr i8, ptr %58, i64 %69
  %71 = load i8, ptr %70, align 1
  %72 = zext i8 %71 to i64
  br label %73
73:
  %74 = phi i64 [ %72, %60 ], [ %120, %59 ]
  %75 = getelementptr i8, ptr %10, i64 %131
  %76 = load i8, ptr %75, align 1
  %77 = xor i8 %76, -1
  %78 = zext i8 %77 to i64
  %79 = and i64 %74, %78
  %80 = trunc nuw i64 %79 to i8
  %81 = or i8 %76, %80
  store i8 %81, ptr %75, align 1
  %82 = icmp ne i64 %79, 0
  %83 = icmp sge i64 %117, %131
  %84 = and i1 %83, %82
  br i1 %84, label %85, label %111
85:
  %86 = getelementptr i8, ptr %12, i64 %131
  %87 = load i8, ptr %86, align 1
  %88 = icmp eq i8 %87, 0
  br i1 %88, label %89, label %111
89:
  store i8 1, ptr %86, align 1
  %90 = icmp slt i64 %121, 0
  %91 = select i1 %90, i64 %15, i64 0
  %92 = getelementptr i32, ptr %14, i64 %121
  %93 = getelementptr i32, ptr %92, i64 %91
  store i32 %130, ptr %93, align 4
  %94 = add nsw i64 %121, 1
  br label %111
95:
  %96 = phi i64 [ %25, %52 ], [ %112, %111 ]
  %97 = icmp eq i64 %96, 0
  br i1 %97, label %20, label %98
98:
  %99 = add nsw i64 %96, -1
  %100 = icmp sgt i64 %96, 0
  %101 = select i1 %100, i64 0, i64 %15
  %102 = getelementptr i32, ptr %14, i64 %99
  %103 = getelementptr i32, ptr %102, i64 %101
  %104 = load i32, ptr %103, align 4
  %105 = sext i32 %104 to i64
  %106 = icmp slt i32 %104, 0
  %107 = select i1 %106, i64 %13, i64 0
  %108 = getelementptr i8, ptr %12, i64 %107
  %109 = getelementptr i8, ptr %108, i64 %105
  store i8 0, ptr %109, align 1
  %110 = icmp sgt i32 %104, -1
  br i1 %110, label %23, label %20
111:
  %112 = phi i64 [ %121, %119 ], [ %121, %73 ], [ %94, %89 ], [ %121, %85 ]
  %113 = phi i64 [ %120, %119 ], [ %74, %73 ], [ %74, %89 ], [ %74, %85 ]
  %114 = icmp samesign ugt i64 %122, 1
  br i1 %114, label %119, label %95
115:
  %116 = phi i64 [ 0, %18 ], [ %21, %20 ]
  %117 = phi i64 [ 0, %18 ], [ %118, %20 ]
  %118 = add nuw nsw i64 %117, 1
  br label %23
119:
  %120 = phi i64 [ %42, %56 ], [ %113, %111 ]
  %121 = phi i64 [ %25, %56 ], [ %112, %111 ]
  %122 = phi i64 [ %54, %56 ], [ %124, %111 ]
  %123 = phi i64 [ %44, %56 ], [ %125, %111 ]
  %124 = add nsw i64 %122, -1
  %125 = add i64 %123, 1
  %126 = icmp slt i64 %123, 0
  %127 = select i1 %126, i64 %3, i64 0
  %128 = getelementptr i32, ptr %2, i64 %123
  %129 = getelementptr i32, ptr %128, i64 %127
  %130 = load i32, ptr %129, align 4
  %131 = sext i32 %130 to i64
  %132 = icmp slt i32 %130, 0
  br i1 %132, label %111, label %59
133:
  ret i64 0
}
