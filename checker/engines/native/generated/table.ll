; made from 5b75f551719ebad2dd763618b64752270d64a440a6ac421085996e71f3535c39
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @widen(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 104
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %0, i64 112
  %8 = load i64, ptr %7, align 8
  %9 = shl nuw i64 1, %8
  %10 = getelementptr i8, ptr %0, i64 120
  %11 = load i64, ptr %10, align 8
  %12 = shl nsw i64 %11, 1
  %13 = add nsw i64 %12, 2
  %14 = tail call i64 @llvm.smin.i64(i64 %13, i64 %9)
  %15 = shl nsw i64 %14, 3
  %16 = icmp sgt i64 %15, %3
  br i1 %16, label %199, label %17
17:
  %18 = icmp sgt i64 %14, 0
  %19 = select i1 %18, i64 %15, i64 0
  %20 = icmp sgt i64 %19, 0
  br i1 %20, label %75, label %21
21:
  %22 = sub i64 %14, %9
  %23 = icmp slt i64 %22, 0
  br i1 %23, label %26, label %24
24:
  %25 = add nsw i64 %8, 1
  br label %32
26:
  %27 = sub nsw i64 0, %22
  %28 = add nsw i64 %8, 1
  %29 = sub nsw i64 63, %8
  %30 = shl i64 64, %28
  %31 = add nsw i64 %30, -1
  br label %85
32:
  %33 = phi i64 [ %25, %24 ], [ %28, %186 ]
  %34 = phi i64 [ 0, %24 ], [ %188, %186 ]
  br i1 %20, label %35, label %73
35:
  %36 = sub nsw i64 63, %8
  %37 = shl i64 64, %33
  %38 = add nsw i64 %37, -1
  br label %190
39:
  %40 = lshr i64 %197, %36
  %41 = shl nsw i64 %40, 6
  %42 = add nsw i64 %41, %6
  %43 = inttoptr i64 %42 to ptr
  %44 = load <8 x i64>, ptr %43, align 64
  %45 = icmp eq <8 x i64> %44, zeroinitializer
  %46 = bitcast <8 x i1> %45 to i8
  %47 = icmp eq i8 %46, 0
  br i1 %47, label %48, label %60
48:
  %49 = phi i64 [ %58, %48 ], [ 0, %39 ]
  %50 = phi i64 [ %52, %48 ], [ %41, %39 ]
  %51 = add nsw i64 %50, 64
  %52 = and i64 %51, %38
  %53 = add nsw i64 %52, %6
  %54 = inttoptr i64 %53 to ptr
  %55 = load <8 x i64>, ptr %54, align 64
  %56 = icmp eq <8 x i64> %55, zeroinitializer
  %57 = bitcast <8 x i1> %56 to i8
  %58 = add nuw nsw i64 %49, 1
  %59 = icmp eq i8 %57, 0
  br i1 %59, label %48, label %60
60:
  %61 = phi i64 [ %42, %39 ], [ %53, %48 ]
  %62 = phi i64 [ 0, %39 ], [ %58, %48 ]
  %63 = phi i8 [ %46, %39 ], [ %57, %48 ]
  %64 = tail call i8 @llvm.cttz.i8(i8 %63, i1 true)
  %65 = shl nuw nsw i8 %64, 3
  %66 = zext nneg i8 %65 to i64
  %67 = add i64 %61, %66
  %68 = inttoptr i64 %67 to ptr
  store i64 %197, ptr %68, align 8
  %69 = tail call i64 @llvm.smax.i64(i64 %62, i64 %191)
  br label %70
70:
  %71 = phi i64 [ %69, %60 ], [ %191, %190 ]
  %72 = icmp eq i64 %193, %19
  br i1 %72, label %73, label %190
73:
  %74 = phi i64 [ %34, %32 ], [ %71, %70 ]
  store i64 %33, ptr %7, align 8
  store i64 %74, ptr %10, align 8
  br label %199
75:
  %76 = phi i64 [ %77, %75 ], [ 0, %17 ]
  %77 = add nuw nsw i64 %76, 1
  %78 = shl i64 %76, 3
  %79 = add i64 %78, %6
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %78, %2
  %83 = inttoptr i64 %82 to ptr
  store i64 %81, ptr %83, align 8
  store i64 0, ptr %80, align 8
  %84 = icmp eq i64 %77, %19
  br i1 %84, label %21, label %75
85:
  %86 = phi i64 [ %9, %26 ], [ %89, %186 ]
  %87 = phi i64 [ 0, %26 ], [ %188, %186 ]
  %88 = phi i64 [ %27, %26 ], [ %90, %186 ]
  %89 = add i64 %86, -1
  %90 = add nsw i64 %88, -1
  %91 = shl nsw i64 %89, 6
  %92 = add nsw i64 %91, %6
  %93 = shl nsw i64 %89, 1
  %94 = shl nsw i64 %89, 7
  %95 = add nsw i64 %94, %6
  %96 = inttoptr i64 %95 to ptr
  %97 = load <8 x i64>, ptr %96, align 64
  %98 = icmp eq <8 x i64> %97, zeroinitializer
  %99 = bitcast <8 x i1> %98 to i8
  %100 = zext i8 %99 to i64
  %101 = or disjoint i64 %100, 256
  %102 = tail call i64 @llvm.cttz.i64(i64 %101, i1 true)
  %103 = add nsw i64 %95, 64
  %104 = inttoptr i64 %103 to ptr
  %105 = load <8 x i64>, ptr %104, align 64
  %106 = icmp eq <8 x i64> %105, zeroinitializer
  %107 = bitcast <8 x i1> %106 to i8
  %108 = zext i8 %107 to i64
  %109 = or disjoint i64 %108, 256
  %110 = tail call i64 @llvm.cttz.i64(i64 %109, i1 true)
  br label %175
111:
  store i64 0, ptr %183, align 8
  %112 = lshr i64 %184, %29
  %113 = sub nsw i64 %112, %93
  %114 = trunc i64 %112 to i1
  %115 = select i1 %114, i64 %177, i64 %176
  %116 = icmp ugt i64 %113, 1
  %117 = icmp eq i64 %115, 8
  %118 = select i1 %116, i1 true, i1 %117
  br i1 %118, label %119, label %161
119:
  %120 = shl nsw i64 %112, 6
  %121 = add nsw i64 %120, %6
  %122 = inttoptr i64 %121 to ptr
  %123 = load <8 x i64>, ptr %122, align 64
  %124 = icmp eq <8 x i64> %123, zeroinitializer
  %125 = bitcast <8 x i1> %124 to i8
  %126 = icmp eq i8 %125, 0
  br i1 %126, label %127, label %139
127:
  %128 = phi i64 [ %137, %127 ], [ 0, %119 ]
  %129 = phi i64 [ %131, %127 ], [ %120, %119 ]
  %130 = add nsw i64 %129, 64
  %131 = and i64 %130, %31
  %132 = add nsw i64 %131, %6
  %133 = inttoptr i64 %132 to ptr
  %134 = load <8 x i64>, ptr %133, align 64
  %135 = icmp eq <8 x i64> %134, zeroinitializer
  %136 = bitcast <8 x i1> %135 to i8
  %137 = add nuw nsw i64 %128, 1
  %138 = icmp eq i8 %136, 0
  br i1 %138, label %127, label %139
139:
  %140 = phi i64 [ %121, %119 ], [ %132, %127 ]
  %141 = phi i64 [ 0, %119 ], [ %137, %127 ]
  %142 = phi i8 [ %125, %119 ], [ %136, %127 ]
  %143 = tail call i8 @llvm.cttz.i8(i8 %142, i1 true)
  %144 = shl nuw nsw i8 %143, 3
  %145 = zext nneg i8 %144 to i64
  %146 = add i64 %140, %145
  %147 = inttoptr i64 %146 to ptr
  store i64 %184, ptr %147, align 8
  %148 = tail call i64 @llvm.smax.i64(i64 %141, i64 %178)
  %149 = load <8 x i64>, ptr %96, align 64
  %150 = icmp eq <8 x i64> %149, zeroinitializer
  %151 = bitcast <8 x i1> %150 to i8
  %152 = zext i8 %151 to i64
  %153 = or disjoint i64 %152, 256
  %154 = tail call i64 @llvm.cttz.i64(i64 %153, i1 true)
  %155 = load <8 x i64>, ptr %104, align 64
  %156 = icmp eq <8 x i64> %155, zeroinitializer
  %157 = bitcast <8 x i1> %156 to i8
  %158 = zext i8 %157 to i64
  %159 = or disjoint i64 %158, 256
  %160 = tail call i64 @llvm.cttz.i64(i64 %159, i1 true)
  br label %170
161:
  %162 = shl nuw nsw i64 %113, 6
  %163 = add nsw i64 %162, %95
  %164 = shl i64 %115, 3
  %165 = add i64 %163, %164
  %166 = inttoptr i64 %165 to ptr
  store i64 %184, ptr %166, align 8
  %167 = add nsw i64 %113, %177
  %168 = add i64 %176, 1
  %169 = sub i64 %168, %113
  br label %170
170:
  %171 = phi i64 [ %148, %139 ], [ %178, %161 ]
  %172 = phi i64 [ %160, %139 ], [ %167, %161 ]
  %173 = phi i64 [ %154, %139 ], [ %169, %161 ]
  %174 = icmp eq i64 %180, 8
  br i1 %174, label %186, label %175
175:
  %176 = phi i64 [ %102, %85 ], [ %173, %170 ]
  %177 = phi i64 [ %110, %85 ], [ %172, %170 ]
  %178 = phi i64 [ 0, %85 ], [ %171, %170 ]
  %179 = phi i64 [ 0, %85 ], [ %180, %170 ]
  %180 = add nuw nsw i64 %179, 1
  %181 = shl i64 %179, 3
  %182 = add i64 %92, %181
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %186, label %111
186:
  %187 = phi i64 [ %171, %170 ], [ %178, %175 ]
  %188 = tail call i64 @llvm.smax.i64(i64 %187, i64 %87)
  %189 = icmp sgt i64 %88, 1
  br i1 %189, label %85, label %32
190:
  %191 = phi i64 [ %34, %35 ], [ %71, %70 ]
  %192 = phi i64 [ 0, %35 ], [ %193, %70 ]
  %193 = add nuw nsw i64 %192, 1
  %194 = shl i64 %192, 3
  %195 = add i64 %194, %2
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %70, label %39
199:
  %200 = phi i64 [ 0, %73 ], [ %15, %4 ]
  ret i64 %200
}
define i64 @lookup(ptr readonly %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 104
  %5 = load i64, ptr %4, align 8
  %6 = getelementptr i8, ptr %0, i64 112
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 80
  %9 = load i64, ptr %8, align 8
  %10 = load i64, ptr %0, align 8
  %11 = add nsw i64 %10, -1
  %12 = icmp slt i64 %10, 2
  br i1 %12, label %13, label %128
13:
  %14 = phi i64 [ -7046029254386353131, %128 ], [ -7046029254386353131, %3 ], [ %157, %137 ]
  %15 = and i64 %10, 1
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %23, label %17
17:
  %18 = shl i64 %11, 3
  %19 = add i64 %18, %2
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = xor i64 %21, %14
  br label %23
23:
  %24 = phi i64 [ %22, %17 ], [ %14, %13 ]
  %25 = lshr i64 %24, 32
  %26 = xor i64 %25, %24
  %27 = mul i64 %26, -2960836687051489901
  %28 = lshr i64 %27, 32
  %29 = xor i64 %28, %27
  %30 = mul i64 %29, -2960836687051489901
  %31 = lshr i64 %30, 32
  %32 = xor i64 %31, %30
  %33 = or i64 %32, 4294967296
  %34 = shl i64 64, %7
  %35 = add nsw i64 %34, -1
  %36 = sub nsw i64 64, %7
  %37 = lshr i64 %33, %36
  %38 = shl nsw i64 %37, 6
  %39 = insertelement <8 x i64> poison, i64 %33, i64 0
  %40 = shufflevector <8 x i64> %39, <8 x i64> poison, <8 x i32> zeroinitializer
  %41 = shl nsw i64 %10, 3
  %42 = icmp sgt i64 %10, 3
  %43 = and i64 %10, 2
  %44 = icmp eq i64 %43, 0
  br label %45
45:
  %46 = phi i64 [ %38, %23 ], [ %124, %122 ]
  %47 = add nsw i64 %46, %5
  %48 = inttoptr i64 %47 to ptr
  %49 = load <8 x i64>, ptr %48, align 64
  %50 = xor <8 x i64> %49, %40
  %51 = icmp ult <8 x i64> %50, splat (i64 4294967296)
  %52 = bitcast <8 x i1> %51 to i8
  %53 = icmp eq i8 %52, 0
  br i1 %53, label %118, label %54
54:
  %55 = zext i8 %52 to i64
  br label %56
56:
  %57 = phi i64 [ %116, %114 ], [ %55, %54 ]
  %58 = tail call i64 @llvm.cttz.i64(i64 %57, i1 false)
  %59 = shl nuw nsw i64 %58, 3
  %60 = add i64 %59, %47
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = and i64 %62, 4294967295
  %64 = add nsw i64 %63, -1
  %65 = mul nsw i64 %41, %64
  %66 = add nsw i64 %65, %9
  br i1 %42, label %67, label %84
67:
  %68 = phi i64 [ %81, %67 ], [ 0, %56 ]
  %69 = phi i64 [ %80, %67 ], [ 0, %56 ]
  %70 = shl nsw i64 %68, 3
  %71 = add nsw i64 %70, %66
  %72 = add nsw i64 %70, %2
  %73 = inttoptr i64 %71 to ptr
  %74 = load <4 x i64>, ptr %73, align 8
  %75 = inttoptr i64 %72 to ptr
  %76 = load <4 x i64>, ptr %75, align 8
  %77 = icmp ne <4 x i64> %74, %76
  %78 = bitcast <4 x i1> %77 to i4
  %79 = zext i4 %78 to i64
  %80 = or i64 %69, %79
  %81 = add nuw nsw i64 %68, 4
  %82 = add nuw nsw i64 %68, 8
  %83 = icmp sgt i64 %82, %10
  br i1 %83, label %84, label %67
84:
  %85 = phi i64 [ 0, %56 ], [ %81, %67 ]
  %86 = phi i64 [ 0, %56 ], [ %80, %67 ]
  br i1 %44, label %100, label %87
87:
  %88 = shl nsw i64 %85, 3
  %89 = add nsw i64 %88, %66
  %90 = add nsw i64 %88, %2
  %91 = inttoptr i64 %89 to ptr
  %92 = load <2 x i64>, ptr %91, align 8
  %93 = inttoptr i64 %90 to ptr
  %94 = load <2 x i64>, ptr %93, align 8
  %95 = icmp ne <2 x i64> %92, %94
  %96 = bitcast <2 x i1> %95 to i2
  %97 = zext i2 %96 to i64
  %98 = or i64 %86, %97
  %99 = add nsw i64 %85, 2
  br label %100
100:
  %101 = phi i64 [ %99, %87 ], [ %85, %84 ]
  %102 = phi i64 [ %98, %87 ], [ %86, %84 ]
  br i1 %16, label %125, label %103
103:
  %104 = shl i64 %101, 3
  %105 = add i64 %104, %66
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = add i64 %104, %2
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = icmp ne i64 %107, %110
  %112 = zext i1 %111 to i64
  %113 = or i64 %102, %112
  br label %125
114:
  %115 = add nsw i64 %57, -1
  %116 = and i64 %115, %57
  %117 = icmp eq i64 %116, 0
  br i1 %117, label %118, label %56
118:
  %119 = icmp eq <8 x i64> %49, zeroinitializer
  %120 = bitcast <8 x i1> %119 to i8
  %121 = icmp eq i8 %120, 0
  br i1 %121, label %122, label %159
122:
  %123 = add nsw i64 %46, 64
  %124 = and i64 %123, %35
  br label %45
125:
  %126 = phi i64 [ %113, %103 ], [ %102, %100 ]
  %127 = icmp eq i64 %126, 0
  br i1 %127, label %159, label %114
128:
  %129 = and i64 %11, -9223372036854775807
  %130 = icmp eq i64 %129, 1
  %131 = lshr i64 %11, 1
  %132 = zext i1 %130 to i64
  %133 = add nuw nsw i64 %131, %132
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %13, label %135
135:
  %136 = add i64 %2, 8
  br label %137
137:
  %138 = phi i64 [ -7046029254386353131, %135 ], [ %157, %137 ]
  %139 = phi i64 [ 0, %135 ], [ %142, %137 ]
  %140 = phi i64 [ %133, %135 ], [ %141, %137 ]
  %141 = add nsw i64 %140, -1
  %142 = add nuw i64 %139, 2
  %143 = shl i64 %139, 3
  %144 = add i64 %143, %2
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = xor i64 %146, -2960836687051489901
  %148 = add i64 %136, %143
  %149 = inttoptr i64 %148 to ptr
  %150 = load i64, ptr %149, align 8
  %151 = xor i64 %150, %138
  %152 = zext i64 %147 to i128
  %153 = zext i64 %151 to i128
  %154 = mul nuw i128 %153, %152
  %155 = lshr i128 %154, 64
  %156 = xor i128 %155, %154
  %157 = trunc i128 %156 to i64
  %158 = icmp samesign ugt i64 %140, 1
  br i1 %158, label %137, label %13
159:
  %160 = phi i64 [ %64, %125 ], [ -1, %118 ]
  ret i64 %160
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
